# The instances of @MembershipTest. src/testing/scripts/mutants.sh reads this file.

mutant 'instances run the schema again' InstancesTests#onlyTheApplicationMigratesTheDatabase \
  SharedResources.java '"org.flywaydb.core.Flyway",' ''
mutant 'an instance closes a server of the application' InstanceResourcesTests#anInstanceHasSeparatePortsAndFilesSharesTheDatabaseAndClosesWithTheTestContext \
  SharedResources.java 'definition.setDestroyMethodName("");' ''
mutant 'instances share a cache' InstanceResourcesTests#aCacheFromAStaticFieldIsRefused \
  ApplicationInstance.java 'SeparateCaches.require(caches, started);' ''
