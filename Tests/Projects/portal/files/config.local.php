<?php
$CONF['encrypt'] = 'php_crypt:BLOWFISH';
$CONF['emailcheck_resolve_domain'] = 'NO';
$CONF['page_size'] = '10';
