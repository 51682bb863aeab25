create table stock (item text primary key, n int);
insert into stock values ('pen', 5);
