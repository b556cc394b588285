recovery:
  data: {position: [commit-index], name: revision, unit: revisions}

  plans:
    replace:
      summary: >-
        Pause writes, and wait until netsy_primary_chunk_buffer_records is 0 on the Primary. Only then start an empty node in place of {lost}:
        it loads the data from object storage, and would serve without the records that are not there yet. Give the agent any new address,
        and resume writes when `quorumwatch status` shows the node healthy.
      links: &project {Netsy's documentation: "https://github.com/netsy-dev/netsy"}
    lost-primary:
      summary: >-
        Pause writes, fence {lost}, and copy the data directories of {survivors}, which can have records that object storage lacks. Then start empty nodes
        under the lost nodes' ids, which load the data from object storage. Give the agent any new address, and resume writes when
        `quorumwatch status` shows every node healthy.
      links: *project
    no-survivor:
      summary: Fence the old nodes, and start empty ones on the same bucket. They reload from object storage, without the records that were not flushed.
      links: *project
