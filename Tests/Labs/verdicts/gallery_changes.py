"""Changes of the lab `gallery`."""

MOVED = ("compose.yml", "photos:/photos", "photos:/media")

CHANGES = {
    "other-volume": [("compose.yml", "photos:/photos", "pictures:/photos")],
    "moved-mount": [MOVED],
    "renamed-and-moved": [
        MOVED,
        ("compose.yml", "PHOTOS: /photos", "PHOTOS: /media"),
        ("compose.yml", "web:", "site:"),
    ],
}
