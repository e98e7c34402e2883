package com.example.tokens;

import org.springframework.boot.autoconfigure.SpringBootApplication;

/** The application of the guide to replicated maps. */
@SpringBootApplication
class TokensApplication {

}
