create index on orders using gin (body);
insert into orders (body) values ('{}');
