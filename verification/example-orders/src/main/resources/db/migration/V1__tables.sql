create table product (id int primary key, stock int not null);
create table purchase (id text primary key);
create table outbox (order_id text primary key);
insert into product values (1, 100);
