package payloads

import com.fasterxml.jackson.annotation.JsonProperty

data class KotlinData(val name: String, val isActive: Boolean, val isKnown: Boolean?, val xAxis: Int)

data class KotlinDefaults(var name: String = "", var isActive: Boolean = false, var sizes: List<Int> = listOf())

data class KotlinFlagAndField(val isError: Boolean, val error: String)

data class KotlinFlagAndGetter(val isError: Boolean, val code: Int) {
	val error: String get() = "E$code"
}

data class KotlinNonPublic(@field:JsonProperty private val name: String, @field:JsonProperty internal val size: Int)

@JvmInline
value class Sku(val code: String)

data class KotlinDerived(val sku: Sku, val size: Pair<Int, Int>) {
	val isWide = size.first > size.second
	val area by lazy { size.first * size.second }

	companion object {
		@JvmStatic
		fun example() = KotlinDerived(Sku("tea"), 3 to 2)
	}
}

class KotlinBean {
	var isActive = false
}
