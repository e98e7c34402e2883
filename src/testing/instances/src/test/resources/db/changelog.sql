--liquibase formatted sql
--changeset shop:1
create table item (name varchar(20) primary key);
