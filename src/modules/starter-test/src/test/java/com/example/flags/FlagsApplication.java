package com.example.flags;

import org.springframework.boot.autoconfigure.SpringBootApplication;

/** The application of the guide to replicated maps. */
@SpringBootApplication
class FlagsApplication {

}
