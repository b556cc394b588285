// The lab's OP Stack execution node: op-geth's own chain, JSON-RPC server and Engine API, without peers.
// In place of a rollup node, lab_build makes one block through the Engine API. Equal calls make equal blocks on every node of a chain.
package main

import (
	"context"
	_ "embed"
	"flag"
	"fmt"
	"log"
	"math/big"

	"github.com/ethereum/go-ethereum/beacon/engine"
	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/common/hexutil"
	"github.com/ethereum/go-ethereum/core"
	"github.com/ethereum/go-ethereum/core/types"
	"github.com/ethereum/go-ethereum/crypto"
	"github.com/ethereum/go-ethereum/eth"
	"github.com/ethereum/go-ethereum/eth/catalyst"
	"github.com/ethereum/go-ethereum/eth/ethconfig"
	"github.com/ethereum/go-ethereum/eth/filters"
	"github.com/ethereum/go-ethereum/node"
	"github.com/ethereum/go-ethereum/p2p"
	"github.com/ethereum/go-ethereum/params"
	"github.com/ethereum/go-ethereum/rpc"
)

const (
	blockSeconds = 2
	gasLimit     = 150_000_000
	// Logs its call data, and again for each wei that it receives.
	senderCode = "365f5f37345b365fa08015601557600190036005565b00"
)

//go:embed inbox.hex
var inboxCode string

var user = crypto.ToECDSAUnsafe(crypto.Keccak256([]byte("lab")))

type Call struct {
	To         common.Address
	Data       hexutil.Bytes
	Value      int64
	Gas        uint64
	AccessList types.AccessList
}

// A Block replaces any block of the same number and all later ones. Fork distinguishes it from the block that it replaces.
type Block struct {
	Number, Safe, Finalized uint64
	Fork                    int64
	Calls                   []Call
}

type Lab struct {
	chain  *core.BlockChain
	engine *catalyst.ConsensusAPI
}

func (l *Lab) Build(ctx context.Context, block Block) error {
	parent := l.chain.GetHeaderByNumber(block.Number - 1)
	if parent == nil {
		return fmt.Errorf("block %d has no parent", block.Number)
	}
	transactions, err := l.transactions(block, parent)
	if err != nil {
		return err
	}
	choice := engine.ForkchoiceStateV1{
		HeadBlockHash:      parent.Hash(),
		SafeBlockHash:      l.chain.GetCanonicalHash(block.Safe),
		FinalizedBlockHash: l.chain.GetCanonicalHash(block.Finalized),
	}
	started, err := l.engine.ForkchoiceUpdatedV3(ctx, choice, &engine.PayloadAttributes{
		Timestamp:    parent.Time + blockSeconds,
		Random:       common.BigToHash(big.NewInt(block.Fork)),
		Withdrawals:  []*types.Withdrawal{},
		BeaconRoot:   &common.Hash{},
		Transactions: transactions,
		NoTxPool:     true,
		GasLimit:     &parent.GasLimit,
	})
	if err != nil || started.PayloadID == nil {
		return fmt.Errorf("cannot start block %d: %s, %#v", block.Number, started.PayloadStatus.Status, err)
	}
	built, err := l.engine.GetPayloadV3(*started.PayloadID)
	if err != nil {
		return err
	}
	imported, err := l.engine.NewPayloadV3(ctx, *built.ExecutionPayload, []common.Hash{}, &common.Hash{})
	if err != nil || imported.Status != engine.VALID {
		return fmt.Errorf("cannot import block %d: %s, %v", block.Number, imported.Status, err)
	}
	choice.HeadBlockHash = built.ExecutionPayload.BlockHash
	_, err = l.engine.ForkchoiceUpdatedV3(ctx, choice, nil)
	return err
}

// The L1 attributes deposit that starts every block, then the signed calls.
func (l *Lab) transactions(block Block, parent *types.Header) ([][]byte, error) {
	state, err := l.chain.StateAt(parent.Root)
	if err != nil {
		return nil, err
	}
	all := []*types.Transaction{types.NewTx(&types.DepositTx{
		SourceHash: common.BigToHash(new(big.Int).SetUint64(block.Number)),
		From:       common.HexToAddress("0xdeaddeaddeaddeaddeaddeaddeaddeaddead0001"),
		To:         &types.L1BlockAddr,
		Value:      new(big.Int),
		Gas:        1_000_000,
		Data:       append(common.FromHex("440a5e20"), make([]byte, 160)...),
	})}
	nonce := state.GetNonce(crypto.PubkeyToAddress(user.PublicKey))
	for i, call := range block.Calls {
		all = append(all, types.MustSignNewTx(user, types.LatestSigner(l.chain.Config()), &types.DynamicFeeTx{
			ChainID: l.chain.Config().ChainID, Nonce: nonce + uint64(i), GasFeeCap: big.NewInt(params.GWei), GasTipCap: new(big.Int),
			Gas: call.Gas, To: &call.To, Value: big.NewInt(call.Value), Data: call.Data, AccessList: call.AccessList,
		}))
	}
	encoded := make([][]byte, len(all))
	for i, transaction := range all {
		if encoded[i], err = transaction.MarshalBinary(); err != nil {
			return nil, err
		}
	}
	return encoded, nil
}

// A chain at the Granite upgrade, with the inbox in its genesis.
func genesis(id int64, time uint64) *core.Genesis {
	block, start, denominator := new(big.Int), new(uint64), uint64(250)
	return &core.Genesis{
		Config: &params.ChainConfig{
			ChainID: big.NewInt(id), TerminalTotalDifficulty: new(big.Int),
			HomesteadBlock: block, EIP150Block: block, EIP155Block: block, EIP158Block: block, ByzantiumBlock: block,
			ConstantinopleBlock: block, PetersburgBlock: block, IstanbulBlock: block, MuirGlacierBlock: block, BerlinBlock: block,
			LondonBlock: block, ArrowGlacierBlock: block, GrayGlacierBlock: block, MergeNetsplitBlock: block, BedrockBlock: block,
			ShanghaiTime: start, CancunTime: start, RegolithTime: start, CanyonTime: start, EcotoneTime: start, FjordTime: start,
			GraniteTime: start,
			Optimism:    &params.OptimismConfig{EIP1559Elasticity: 6, EIP1559Denominator: 50, EIP1559DenominatorCanyon: &denominator},
		},
		Timestamp: time, GasLimit: gasLimit, Difficulty: new(big.Int), BaseFee: big.NewInt(1),
		Alloc: types.GenesisAlloc{
			crypto.PubkeyToAddress(user.PublicKey):                            {Balance: new(big.Int).Lsh(big.NewInt(1), 100)},
			common.HexToAddress("0x4200000000000000000000000000000000000022"): {Balance: new(big.Int), Code: common.FromHex(inboxCode)},
			common.HexToAddress("0xaa"):                                       {Balance: new(big.Int), Code: common.FromHex(senderCode)},
		},
	}
}

func main() {
	server, chain := node.DefaultConfig, ethconfig.Defaults
	id := flag.Int64("chain", 901, "chain ID")
	time := flag.Uint64("genesis-time", 0, "Unix time of block 0")
	vhost := flag.String("http.vhosts", "localhost", "as in op-geth, but one name")
	flag.StringVar(&server.DataDir, "datadir", "data", "as in op-geth")
	flag.IntVar(&server.HTTPPort, "http.port", 8545, "as in op-geth")
	flag.IntVar(&server.BatchRequestLimit, "rpc.batch-request-limit", server.BatchRequestLimit, "as in op-geth")
	flag.Uint64Var(&chain.RangeLimit, "rpc.rangelimit", 0, "as in op-geth")
	flag.BoolVar(&chain.LogNoHistory, "history.logs.disable", false, "as in op-geth")
	flag.Parse()

	server.HTTPHost, server.HTTPVirtualHosts, server.HTTPModules = "127.0.0.1", []string{*vhost}, []string{"eth", "lab"}
	server.P2P = p2p.Config{NoDiscovery: true, NoDial: true}
	chain.Genesis, chain.NetworkId, chain.SyncMode = genesis(*id, *time), uint64(*id), ethconfig.FullSync
	chain.DatabaseCache, chain.TrieCleanCache, chain.SnapshotCache = 16, 16, 16
	stack, err := node.New(&server)
	if err != nil {
		log.Fatal(err)
	}
	backend, err := eth.New(stack, &chain)
	if err != nil {
		log.Fatal(err)
	}
	logs := filters.NewFilterSystem(backend.APIBackend, filters.Config{RangeLimit: chain.RangeLimit, LogQueryLimit: chain.LogQueryLimit})
	stack.RegisterAPIs([]rpc.API{
		{Namespace: "eth", Service: filters.NewFilterAPI(logs)},
		{Namespace: "lab", Service: &Lab{backend.BlockChain(), catalyst.NewConsensusAPI(backend)}},
	})
	if err := stack.Start(); err != nil {
		log.Fatal(err)
	}
	stack.Wait()
}
