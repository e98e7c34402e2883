package io.membership.compatibility

import io.membership.spring.ClusterTemplate
import io.membership.jobs.OnOwner
import io.membership.spring.OnQuery
import io.membership.discovery.OnServiceChange
import io.membership.spring.OnUserEvent
import io.membership.spring.event.QueryEvent
import io.membership.discovery.ServiceEvent
import io.membership.jobs.internal.guard.GuardPostProcessor
import io.membership.jobs.internal.guard.Lease
import jakarta.annotation.PreDestroy
import java.time.Duration
import java.time.Instant
import java.util.Optional
import java.util.concurrent.CopyOnWriteArrayList
import kotlinx.coroutines.*
import org.springframework.boot.SpringApplication
import org.springframework.boot.SpringBootConfiguration
import org.springframework.boot.autoconfigure.EnableAutoConfiguration
import org.springframework.context.ApplicationContext
import org.springframework.context.annotation.Bean
import org.springframework.context.annotation.Import
import org.springframework.context.event.ContextClosedEvent
import org.springframework.context.event.EventListener
import org.springframework.scheduling.annotation.EnableScheduling
import org.springframework.scheduling.annotation.Scheduled
import org.springframework.web.bind.annotation.GetMapping
import org.springframework.web.bind.annotation.PathVariable
import org.springframework.web.bind.annotation.RestController

val closing = CompletableDeferred<Unit>()

@Volatile
var started = CompletableDeferred<Unit>()

val steps = CopyOnWriteArrayList<String>()

@SpringBootConfiguration(proxyBeanMethods = false)
@EnableAutoConfiguration
@EnableScheduling
@Import(Handlers::class, Jobs::class, Steps::class)
@RestController
class KotlinApplication(val template: ClusterTemplate, val manual: Steps) {

	@GetMapping("/query/{name}")
	fun query(@PathVariable("name") name: String) =
		template.query(name).payload("pear").timeout(Duration.ofSeconds(5)).answers(String::class.java).values.toList()

	@GetMapping("/publish")
	fun publish() = listOf("300", "fail", "0").onEach { template.publish("pause", it).join() }

	@GetMapping("/acquire")
	fun acquire() = true.also { LateLease.held = it }

	/** Ends a running call in one of two ways, and returns what happened. */
	@GetMapping("/end/{how}")
	fun end(@PathVariable("how") how: String): List<String> = runBlocking {
		steps.clear()
		ManualLease.held = true
		ManualLease.released = CompletableDeferred()
		started = CompletableDeferred<Unit>()
		val caller = launch { manual.endless() }
		started.await()
		if (how == "revoke") ManualLease.held = false else caller.cancel()
		ManualLease.released.await()
		ManualLease.held = false
		manual.endless()
		steps
	}

	@EventListener(ContextClosedEvent::class)
	fun closed() {
		closing.complete(Unit)
	}

	companion object {

		@Bean
		@JvmStatic
		fun guard(context: ApplicationContext) = GuardPostProcessor(Manual::class.java, context) { key ->
			if (key == "late") LateLease else ManualLease
		}

	}

}

data class Stock(val item: String, val count: Int)

class Handlers {

	@OnQuery("stock")
	suspend fun stock(event: QueryEvent, item: String): List<Stock> {
		delay(10)
		return listOf(Stock(item, event.name.length))
	}

	@OnQuery("observed")
	suspend fun observe() = delay(10)

	@OnQuery("broken")
	suspend fun broken(): String {
		delay(10)
		error("no answer")
	}

	@OnUserEvent("pause")
	suspend fun pause(millis: String) {
		delay(10)
		delay(millis.toLong())
		println("paused for $millis")
	}

	@PreDestroy
	fun destroy() = println("beans destroyed")

	@OnServiceChange
	suspend fun changed(event: ServiceEvent) {
		delay(10)
		println("service ${event.serviceName} changed")
	}

}

open class Jobs(private val steps: Steps) {

	@OnOwner("report")
	@Scheduled(fixedRate = 3_600_000)
	open suspend fun report() {
		println("report started")
		closing.await()
		withContext(Dispatchers.IO) {
			delay(500)
			steps.nested()
		}
	}

	@OnOwner("billing")
	@Scheduled(fixedDelay = 100)
	open suspend fun bill() {
		println("billing started")
		closing.await()
		delay(500)
		println("billing ended")
	}

}

open class Steps {

	@OnOwner("report")
	@Scheduled(initialDelayString = "365d", fixedRateString = "365d")
	open suspend fun nested() {
		delay(10)
		println("report ended")
	}

	@Manual("late")
	@Scheduled(fixedRate = 3_600_000)
	open suspend fun late() {
		delay(10)
		println("caught up")
	}

	@Manual("manual")
	@Scheduled(initialDelayString = "365d", fixedRateString = "365d")
	open suspend fun endless() {
		try {
			steps.add("started")
			started.complete(Unit)
			awaitCancellation()
		}
		finally {
			withContext(NonCancellable) { delay(200) }
			steps.add("cleaned up")
		}
	}

}

annotation class Manual(val value: String, val skipIfMissed: Boolean = false)

object LateLease : Lease by ManualLease, Lease.Permit {

	@Volatile
	var held = false

	override fun name() = "late"

	override fun tryAcquire() = Optional.ofNullable<Lease.Permit>(takeIf { held })

	override fun isValid() = true

	override fun close() = Unit

}

object ManualLease : Lease, Lease.Permit {

	@Volatile
	var held = false

	@Volatile
	var released = CompletableDeferred<Unit>()

	override fun name() = "manual"

	override fun isHeld() = held

	override fun isVacant() = !held

	override fun tryAcquire() = Optional.ofNullable<Lease.Permit>(takeIf { held })

	override fun recordRun(task: String, time: Instant) = Unit

	override fun lastRun(task: String) = Optional.empty<Instant>()

	override fun isValid() = held

	override fun close() {
		steps.add("released")
		released.complete(Unit)
	}

}

object Main {

	@JvmStatic
	fun main(arguments: Array<String>) {
		SpringApplication(KotlinApplication::class.java).apply { mainApplicationClass = Main::class.java }.run(*arguments)
	}

}
