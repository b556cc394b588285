recovery:
  data: {position: [commit-index], name: revision, unit: revisions}

  plans:
    replace:
      summary: Start an empty node in place of {lost}. It loads the data from object storage.
      links: &project {Netsy's documentation: "https://github.com/netsy-dev/netsy"}
    lost-primary:
      summary: >-
        Fence {lost}, and copy the data directories of {survivors}, which can have records that object storage lacks. Then start empty nodes
        under the lost nodes' ids, which load the data from object storage.
      links: *project
    no-survivor:
      summary: Fence the old nodes, and start empty ones on the same bucket. They reload from object storage, without the records that were not flushed.
      links: *project
