package io.membership.compatibility

import io.membership.spring.ClusterTemplate
import io.membership.jobs.OnOwner
import io.membership.spring.OnQuery
import io.membership.discovery.OnServiceChange
import io.membership.spring.OnUserEvent
import io.membership.spring.event.QueryEvent
import io.membership.discovery.ServiceEvent
import io.membership.cluster.Cluster
import io.membership.cluster.ClusterConfig
import io.membership.gossip.MemberlistConfig
import io.membership.jobs.internal.JobsRuntime
import jakarta.annotation.PreDestroy
import java.net.InetAddress
import java.time.Duration
import java.util.concurrent.CopyOnWriteArrayList
import kotlinx.coroutines.*
import org.springframework.boot.SpringApplication
import org.springframework.boot.SpringBootConfiguration
import org.springframework.boot.autoconfigure.EnableAutoConfiguration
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
class KotlinApplication(val template: ClusterTemplate, val manual: Steps, val jobs: JobsRuntime) {

	/** A member without jobs, which completes a quorum of two. */
	private val peer = Cluster.create(ClusterConfig.of(MemberlistConfig.lan("peer")
		.withNetwork { it.withBindAddress(InetAddress.getLoopbackAddress()).withBindPort(0) }))

	@GetMapping("/query/{name}")
	fun query(@PathVariable("name") name: String) =
		template.query(name).payload("pear").timeout(Duration.ofSeconds(5)).answers(String::class.java).values.toList()

	@GetMapping("/publish")
	fun publish() = listOf("300", "fail", "0").onEach { template.publish("pause", it).join() }

	@GetMapping("/acquire")
	fun acquire() = true.also {
		peer.start()
		peer.join(listOf("127.0.0.1:${template.self().address().port}"), false).join()
	}

	/** Ends a running call in one of two ways, and returns what happened. */
	@GetMapping("/end/{how}")
	fun end(@PathVariable("how") how: String): List<String> = runBlocking {
		steps.clear()
		started = CompletableDeferred<Unit>()
		val caller = launch { manual.endless() }
		started.await()
		if (how == "revoke") peer.close() else caller.cancel()
		while (hasOpenRun("manual")) delay(10)
		steps.add("released")
		if (how == "revoke") manual.endless()
		steps
	}

	private fun hasOpenRun(key: String) = jobs.coordination().job(key).let { job ->
		job.javaClass.getDeclaredMethod("isRunning").apply { trySetAccessible() }.invoke(job) as Boolean
	}

	@EventListener(ContextClosedEvent::class)
	fun closed() {
		closing.complete(Unit)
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

	@OnOwner("late")
	@Scheduled(fixedRate = 3_600_000)
	open suspend fun late() {
		delay(10)
		println("caught up")
	}

	@OnOwner("manual")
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

object Main {

	@JvmStatic
	fun main(arguments: Array<String>) {
		SpringApplication(KotlinApplication::class.java).apply { mainApplicationClass = Main::class.java }.run(*arguments)
	}

}
