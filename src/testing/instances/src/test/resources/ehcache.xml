<config xmlns="http://www.ehcache.org/v3" xmlns:jsr107="http://www.ehcache.org/v3/jsr107">
	<service>
		<jsr107:defaults enable-management="true" enable-statistics="true"/>
	</service>
	<cache alias="prices">
		<heap>10</heap>
	</cache>
</config>
