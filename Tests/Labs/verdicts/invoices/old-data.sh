#!/bin/bash
kubectl -n erp exec -i deploy/erp -c erp -- bash -e <<'SCRIPT'
PGPASSWORD=$DOLI_DB_PASSWORD psql -v ON_ERROR_STOP=1 -h $DOLI_DB_HOST -U $DOLI_DB_USER $DOLI_DB_NAME <<'SQL'
insert into llx_societe (nom) select 'Customer ' || n from generate_series(1, 30) n;
insert into llx_facture (fk_soc, total) select 1 + n % 30, 100 + n from generate_series(1, 40) n;
insert into llx_facturedet (fk_facture, description) select n, 'Work, order ' || n from generate_series(1, 40) n;
SQL
mkdir /var/www/documents/facture
for number in 10 20 30 40; do echo "Invoice $number" >/var/www/documents/facture/$number.pdf; done
SCRIPT
