package payloads

data class KotlinData(val name: String, val isActive: Boolean, val isKnown: Boolean?, val xAxis: Int)

data class KotlinDefaults(var name: String = "", var isActive: Boolean = false, var sizes: List<Int> = listOf())

data class KotlinFlagAndField(val isError: Boolean, val error: String)

data class KotlinFlagAndGetter(val isError: Boolean, val code: Int) {
	val error: String get() = "E$code"
}

class KotlinBean {
	var isActive = false
}
