package com.example.orders;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;

@Entity
class Product {
    @Id
    int id;
    int stock;
}
