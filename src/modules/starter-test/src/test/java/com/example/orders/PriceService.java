package com.example.orders;

import org.springframework.cache.annotation.CacheEvict;

/** A service like that of the caching guide. */
class PriceService {

	@CacheEvict(cacheNames = "prices", key = "#product")
	public void update(String product, long cents) {
	}

}
