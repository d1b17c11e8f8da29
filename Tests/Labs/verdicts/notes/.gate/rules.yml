rules:
  - {paths: ["**"], classes: [ansible], why: the lab}
