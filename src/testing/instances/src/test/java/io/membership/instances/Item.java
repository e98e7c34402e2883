package io.membership.instances;

import jakarta.persistence.Cacheable;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;

@Entity
@Cacheable
class Item {

	@Id
	private String name = "";

	Item() {
	}

	Item(String name) {
		this.name = name;
	}

}
