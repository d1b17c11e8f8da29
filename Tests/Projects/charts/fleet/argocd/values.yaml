apps:
  links: {}
  notes: {repo: fleet, path: notes}
  shop: {}
