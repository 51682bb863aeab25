create table shipment (order_id text primary key, tracking uuid not null, created timestamptz not null);
