# The program that builds the user's own images. It is downloaded only for a manifest with the key `images`.
- conda: buildah=1.43.0
  libraries: [gpgme=1.18.0, libassuan=2.5.7, libgpg-error=1.61, libseccomp=2.6.0]
