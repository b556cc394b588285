recovery:
  data: {position: [commit-index], name: commit index, unit: entries, minority-leads: true}

  plans:
    replace:
      summary: Start a server with the same settings and secrets in place of {lost}. It rejoins when it starts.
      links: &book {zipnet's incident response: "https://zipnet.pages.dev"}
    lost-majority: &new-instance
      summary: zipnet v1 cannot recover a lost majority. Keep the servers' logs, retire the instance, and deploy a new one under a new name.
      links: *book
    no-survivor: *new-instance
