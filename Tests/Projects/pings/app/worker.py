"""Would send a mail for each job that is late."""

import time

while True:
    time.sleep(1)
