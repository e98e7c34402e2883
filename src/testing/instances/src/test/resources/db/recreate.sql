drop table if exists item;
create table item (name varchar(20) primary key);
