#!/bin/bash
umask 022
script() {
    printf '#!/bin/sh\n%s\n' "$2" >"$1"
    chmod +x "$1"
}
unit() { printf '%s\n' "${@:2}" >"/etc/systemd/system/$1"; }

for name in lost timed first second third uploads periodic personal mirrored; do
    mkdir /srv/$name
    for number in 1 2 3; do echo $name $number >/srv/$name/$number; done
done

# Cron runs none of these seven.
save='tar -cf /var/backups/lost.tar /srv/lost'
crontab - <<'END'
#Ansible: dated
0 3 1 1 * tar -cf /var/backups/lost-$(date +%F).tar /srv/lost
0 4 1 1 * save-lost
@reboot echo booted >>/run/boots
END
script /usr/local/bin/save-lost "$save"
script /etc/cron.daily/backup.sh "$save"
echo "0 3 1 1 * root $save" | tee /etc/cron.d/backup.cron >/etc/cron.d/writable
echo "0 3 30 2 * root $save" >/etc/cron.d/no-day
echo "0 3 1 1 * root /opt/old/send" >/etc/cron.d/moved
chmod 664 /etc/cron.d/writable

# A job must see the real tables, and start no other job.
script /etc/cron.daily/save-etc '! grep -e @reboot /etc/crontab && ! sed 1d /run/boots | grep .'
cat >/etc/cron.d/variables <<'END'
DIRS=/srv/first /srv/second
PW=ab$cd
0 1 1 1 * root tar -cf /var/backups/first.tar $DIRS && test "$PW" = 'ab$cd'
DIRS=/srv/third
0 2 1 1 * root cp -a $DIRS /var/backups
END

unit backup.service '[Service]' Type=oneshot 'ExecStart=tar -cf /var/backups/timed.tar /srv/timed'
unit backup.timer '[Timer]' 'OnCalendar=01-01 03:00' '[Install]' WantedBy=multi-user.target
unit forgotten.service '[Service]' Type=oneshot "ExecStart=$save"
unit forgotten.timer '[Timer]' OnCalendar=daily '[Install]' WantedBy=timers.target

# Only the app reads its database, when the job starts it again.
mkdir /srv/app
python3 -c "import sqlite3; sqlite3.connect('/srv/app/app.db').execute('create table notes as select 1')"
unit app.service '[Service]' 'ExecStartPre=cksum /srv/app/app.db' 'ExecStart=sleep infinity' '[Install]' WantedBy=multi-user.target
script /etc/cron.daily/uploads 'systemctl stop app; tar -cf /var/backups/uploads.tar /srv/uploads; systemctl start app'
systemctl enable --now backup.timer app

# These timers are active, and never fire.
unit unstarted.timer '[Timer]' OnUnitActiveSec=1d Unit=forgotten.service '[Install]' WantedBy=timers.target
unit no-day.timer '[Timer]' OnCalendar=02-30 Unit=forgotten.service '[Install]' WantedBy=timers.target
systemctl enable --now unstarted.timer no-day.timer

apt-get install --yes anacron libpam-systemd rsync
# This job has run before, and so skips each file but the new one.
echo '0 3 1 1 * root rsync -a /srv/mirrored /var/backups' >/etc/cron.d/mirror
rsync -a /srv/mirrored /var/backups
echo new >/srv/mirrored/4
echo '7 15 periodic tar -cf /var/backups/periodic.tar /srv/periodic' >>/etc/anacrontab

# Only Ann's timer runs while she is not logged in.
for user in ann bob; do
    useradd --create-home $user
    install -d -o $user /var/backups/$user
    folder=/home/$user/.config/systemd/user
    mkdir -p $folder/timers.target.wants
    printf '[Service]\nExecStart=tar -cf /var/backups/%%u/personal.tar /srv/personal\n' >$folder/personal.service
    printf '[Timer]\nOnStartupSec=1d\nOnUnitActiveSec=1d\n' >$folder/personal.timer
    ln -s ../personal.timer $folder/timers.target.wants
done
loginctl enable-linger ann
