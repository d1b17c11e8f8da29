create table erp_users (id serial primary key, login text, password text, last_login timestamptz);
create table erp_settings (id serial primary key, name text unique, value text, note text);
create table erp_menus (id serial primary key, fk_menu int, title text, path text, tms timestamp default now());
create table erp_favourites (fk_user int, fk_menu int);
create table erp_customers (id serial primary key, name text, fax text);
create table erp_invoices (id serial primary key, customer int references erp_customers, ref text, net numeric, tax numeric);
create table erp_reports (id serial primary key, name text, template text);
create table erp_shipments (id serial primary key, carrier text);
create table erp_projects (id serial primary key, title text);

insert into erp_users (login, password) values ('admin', md5('stand-in-for-admin'));
insert into erp_settings (name, value, note) values ('currency', 'EUR', 'old'), ('theme', 'blue', 'old'), ('rows', '25', 'old');
insert into erp_menus (fk_menu, title, path) values (0, 'Sales', '/'), (1, 'Invoices', '/invoices'), (1, 'Customers', '/customers');
insert into erp_reports (name, template) values ('turnover', 'plain'), ('debts', 'plain');
\if :old_data
insert into erp_favourites values (1, 2);
insert into erp_customers (name, fax) select 'Customer no. ' || n, '555-' || n from generate_series(1, 300) n;
insert into erp_invoices (customer, ref, net, tax) select 1 + n % 300, 'FA2501-' || 1000 + n, 100 * n, 19 * n from generate_series(1, 400) n;
\endif
