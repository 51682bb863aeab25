create table orders (id bigserial primary key, body jsonb, created timestamptz default now(), token uuid default gen_random_uuid());
