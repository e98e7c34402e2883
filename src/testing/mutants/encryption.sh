# Keys, encryption, and the cluster name. src/testing/scripts/mutants.sh reads this file.

mutant 'the plaintext warning checks the advertised address' PlaintextWarningTests#anExternallyReachablePortCausesAWarningEvenIfOnlyLoopbackIsAdvertised \
  GossipCore.java 'local.bound().getAddress().isLoopbackAddress()' 'true'
mutant 'an unusable key is skipped' EncryptionKeysTests#anEmptyKeyIsAnErrorAndNotPlaintext \
  EncryptionKeys.java 'keys.add(decodeKey(' 'if (!texts.get(i).isBlank()) keys.add(decodeKey('
mutant 'configured keys override the keyring file' ClusterPropertiesTests#keysFromTheKeyringFileTakePrecedenceOverConfiguredKeys \
  EncryptionKeys.java '(file != null)' '(file != null && properties.keys().isEmpty())'
mutant 'the codecs ignore the key' EncryptionAttackTests#aRotationRevealsNoKeyAndCannotBeUndoneByAReplay \
  CodecSettings.java 'public CodecSettings {' 'public CodecSettings { keyring = Keyring.empty();'
mutant 'verify-outgoing is ignored' EncryptionTransitionTests#encryptionIsRolledOutOneMemberAtATimeWithoutLosingAny \
  CodecSettings.java 'this.verifyOutgoing &&' ''
mutant 'key requests run while plaintext is allowed' EncryptionAttackTests#anOutsiderNeitherReadsNorChangesKeysWhileEncryptionIsEnabled \
  QueryKeyTransport.java 'return encryption.isTransitional()' 'return !encryption.verifyOutgoing()'
mutant 'a key is sent without encryption' EncryptionAttackTests#aMemberWithoutEncryptionDoesNotSendTheKeyThatItIsAskedToInstall \
  QueryKeyTransport.java 'this.encryption.keyring().isEmpty()' 'false'
mutant 'a rotation logs the key' ClusterKeysTests#noOutputAboutKeysRevealsThem \
  KeyRotator.java 'Keyring.fingerprint(this.newKey)' 'this.newKeyBase64'
mutant 'a rotation skips a silent member' KeyRotationTests#aSilentMemberStopsTheRotationAndIsReportedAndNoMemberFlaps \
  KeyRotator.java 'if (!missing.isEmpty())' 'if (false)'
mutant 'the env endpoint shows the keys' ClusterEndpointWebTests#noEndpointShowsAKeyEvenIfValuesAreShown \
  MembershipSanitizingAutoConfiguration.java '"encryptionkey"' '"encryption.key"'
mutant 'a replayed event is delivered' EncryptionAttackTests#aReplayIsDiscardedWithinARunButDeliveredAfterARedeployment \
  UserEvents.java 'this.broadcasts.events().relay(message, newNoPeerTimeout());' 'this.broadcasts.events().relay(message, newNoPeerTimeout()); } else { dispatchEvent(event);'
mutant 'the cluster name is not authenticated' LabelTests#aPacketOfAnotherLabelCannotBePassedOffAsOurs \
  wire/Label.java 'return this.bytes;' 'return new byte[0];'
mutant 'any cluster name is accepted' JoinTests#clustersOnOneNetworkAreKeptApartByTheirLabels \
  wire/Label.java 'if (!Arrays.equals(' 'if (false && !Arrays.equals('
mutant 'an empty setting means plaintext' MembershipAutoConfigurationTests#aMissingKeyringFileOrBundleNameDoesNotMeanPlaintext \
  ProtectionCheck.java '!hasValue(setting, true) &&' 'false &&'
mutant 'a bean can drop a protection' MembershipAutoConfigurationTests#userDefinedSettingsWithoutAConfiguredProtectionFailStartup \
  ProtectionCheck.java 'if (dropped)' 'if (false)'
mutant 'plaintext packets are accepted' PacketCodecTests#plaintextToAnEncryptedMemberIsDroppedAndReportedAsPlaintext \
  PacketDecoder.java 'this.settings.verifyIncoming()' 'false'
mutant 'plaintext streams are accepted' StreamCodecTests#plaintextToAnEncryptedMemberIsAnsweredWithThePeersErrorMessage \
  StreamCodec.java 'settings.verifyIncoming()' 'false'
mutant 'the keyring file is readable by all' KeyringFileTests#theFileIsPrivateEvenIfItWasNotBefore \
  DurableFile.java 'attributes = isPosix(path)' 'attributes = false'
mutant 'key usage is not reported' OldClusterTests#membersReturnAfterTheyWereReapedAndTheKeyHasReachedItsUsageLimit \
  EncryptionMonitor.java 'keyring.encryptions() *' ''
mutant 'an unfinished transition is not reported' EncryptionMonitorTests#anUnfinishedTransitionToEncryptionIsLoggedEveryHour \
  EncryptionMonitor.java 'config.encryption().isTransitional()' '!config.encryption().verifyOutgoing()'
