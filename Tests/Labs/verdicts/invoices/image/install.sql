create table llx_const (name text primary key, value text);
create table llx_societe (rowid serial primary key, nom text not null);
select pg_sleep(2);
create table llx_facture (rowid serial primary key, fk_soc integer references llx_societe, total numeric);
create table llx_facturedet (rowid serial primary key, fk_facture integer references llx_facture, description text);
create table llx_projet (rowid serial primary key, title text);
insert into llx_const values ('MAIN_VERSION_LAST_INSTALL', '22.0.4');
