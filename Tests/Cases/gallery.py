"""Changes of the lab `gallery`."""

MOVED = ("compose.yml", "photos:/photos", "photos:/media")

NEW_KEY = (
    "ssh box 'test -e /etc/gallery/.env || echo ID=$(openssl rand -hex 16) | sudo tee /etc/gallery/.env >/dev/null'"
)

CHANGES = {
    "with-key": [
        ("deploy.sh", "ssh box sudo docker-compose", f"{NEW_KEY}\nssh box sudo docker-compose"),
        ("compose.yml", "PHOTOS: /photos", 'PHOTOS: /photos, INSTANCE_ID: "${ID}"'),
    ],
    "renamed-variable": [("compose.yml", "INSTANCE_ID", "INSTANCE")],
    "other-volume": [("compose.yml", "photos:/photos", "pictures:/photos")],
    "moved-mount": [MOVED],
    "misspelt-variable": [MOVED, ("compose.yml", "PHOTOS: /photos", "PHOTO: /media")],
    "with-inbox": [("compose.yml", '"photos:/photos"', '"photos:/photos", "pictures:/inbox"')],
    "no-inbox": [("compose.yml", ', "pictures:/inbox"', "")],
    "renamed-and-moved": [
        MOVED,
        ("compose.yml", "PHOTOS: /photos", "PHOTOS: /media"),
        ("compose.yml", "web:", "site:"),
    ],
}
