# The three ways in which Longhorn's chart names an image, beside texts that are no images.
containers:
  - image: acme/manager:v1.2
    command:
      - --engine-image
      - "acme/engine:v1.2"
      - --listen=0.0.0.0:9500
    env:
      - name: ATTACHER_IMAGE
        value: "quay.io/acme/attacher:3"
      - name: BACKEND
        value: http://backend:9500
