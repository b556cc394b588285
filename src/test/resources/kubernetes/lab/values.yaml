# Added to one of the chart's examples. Several agents share a small node.
image: {repository: localhost/quorumwatch, tag: lab}
guard: {enabled: true}
fleet: {enabled: false}
env: [{name: QUORUMWATCH_JAVA_OPTIONS, value: "-XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote"}]
resources: {requests: {cpu: 80m}}
config: {notify: {alertmanagers: []}}
