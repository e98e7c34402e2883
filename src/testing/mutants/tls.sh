# TLS and the bounds on its handshakes. src/testing/scripts/mutants.sh reads this file.

mutant 'TLS binds a UDP port' TlsAdmissionTests#aMemberWithTlsHasNoUdpSocket \
  PortBinder.java '== PacketProtocol.TCP' '== PacketProtocol.TCP && this.options.tls() == null'
mutant 'members do not require a client certificate' StreamTlsTests#aClientWithoutACertificateIsRefused \
  StreamTls.java 'setNeedClientAuth' 'setWantClientAuth'
mutant 'inbound handshakes have no limit' UnauthenticatedHandshakeTests#recordsThatExpandWaitOutsideTheEngines \
  StreamTls.java 'taskExecutor, INBOUND_HANDSHAKE_PERMITS' 'taskExecutor, 1 << 30'
mutant 'outbound handshakes have no limit' UnauthenticatedHandshakeTests#theResponsesOfSeedsWaitForOutboundPermits \
  StreamTls.java 'taskExecutor, OUTBOUND_HANDSHAKE_PERMITS' 'taskExecutor, 1 << 30'
mutant 'closing a handshake waits for the peer' UnauthenticatedHandshakeTests#closingAHandshakeDoesNotWaitForAPeerThatDoesNotRead \
  StreamTls.java 'if (!this.guard.isAuthenticated())' 'if (false)'
mutant 'any certificate is trusted' MemberTlsTests#aPeerWithAnUntrustedCertificateIsNotListedEvenWithTheKey \
  SslBundleEngines.java 'new SignatureCheckingTrustManager(trust)' 'new X509TrustManager() {
    public void checkClientTrusted(X509Certificate[] chain, String type) { }
    public void checkServerTrusted(X509Certificate[] chain, String type) { }
    public X509Certificate[] getAcceptedIssuers() { return new X509Certificate[0]; } }'
mutant 'a reload keeps the old authorities' AuthorityReplacementTests#membersReachEachOtherAtEveryStepAndOnlyTheLastLocksOutOldCertificates \
  SslBundleEngines.java 'createSslContext(bundle)' '(generation > 0) ? this.loadedBundle.context : createSslContext(bundle)'
mutant 'peer-name is ignored' MemberTlsTests#aTrustedCertificateWithoutThePeerNameIsRefusedInBothDirectionsEvenWithTheKey \
  SslBundleEngines.java 'this.peerName != null ||' ''
mutant 'verify-address is ignored' MemberTlsTests#aTrustedCertificateForAnotherAddressIsRefusedInBothDirections \
  SslBundleEngines.java 'this.peerName != null || properties.verifyAddress()' 'this.peerName != null'
mutant 'a new truststore goes unnoticed' SslBundleEnginesTests#anotherAuthorityStartsANewGeneration \
  SslBundleEngines.java 'sameTrust ? 0 : 1' '0'
mutant 'a bundle from properties checks no signatures' MemberTlsTests#aPeerWithAnUntrustedCertificateIsNotListedEvenWithTheKey \
  SslBundleEngines.java 'bundle instanceof PropertiesSslBundle' 'false'
mutant 'a bundle from code checks no signatures' SignatureCheckingTrustManagerTests#aForgedCertificateIsRejectedBeforeTheJdkValidatesIt \
  SslBundleEngines.java '|| bundle.getClass() == SslBundle.of(SslStoreBundle.NONE).getClass()' ''
mutant 'unsigned certificates behind a genuine one reach the JDK' SignatureCheckingTrustManagerTests#aForgedCertificateBehindAGenuineOneDoesNotReachTheJdk \
  SignatureCheckingTrustManager.java '.filter(signed::contains)' ''
mutant 'a forged chain reaches the JDK' SignatureCheckingTrustManagerTests#aForgedCertificateIsRejectedBeforeTheJdkValidatesIt \
  SignatureCheckingTrustManager.java 'certificate.verify(issuer.getPublicKey());' 'if (false) certificate.verify(issuer.getPublicKey());'
mutant 'silent handshakes keep their permits for hours' UnauthenticatedHandshakeTests#handshakesThatFallSilentAreClosedWhenOthersNeedTheirPermits \
  HandshakeLimiter.java 'SECONDS.toNanos(2)' 'HOURS.toNanos(2)'
mutant 'a released handshake stays exempt' HandshakeLimiterTests#onlyOneHandshakeAtATimeMayExceedThePermits \
  HandshakeLimiter.java 'this.exempt = null;' ''
mutant 'a handshake needs no permit' UnauthenticatedHandshakeTests#recordsThatExpandWaitOutsideTheEngines \
  HandshakeLimiter.java 'acquired = available' 'acquired = true'
mutant 'a begun handshake needs no more permits' HandshakeLimiterTests#onlyOneHandshakeAtATimeMayExceedThePermits \
  HandshakeLimiter.java 'acquired = available' 'acquired = begun || available'
mutant 'every begun handshake is exempt' HandshakeLimiterTests#onlyOneHandshakeAtATimeMayExceedThePermits \
  HandshakeLimiter.java '&& this.exempt == null' ''
mutant 'new handshakes can take all permits' HandshakeLimiterTests#newHandshakesShareHalfOfThePermitsAndEachTakesAMinimum \
  HandshakeLimiter.java 'this.maxPermits / 2' 'this.maxPermits'
mutant 'an engine itself needs no permits' HandshakeLimiterTests#newHandshakesShareHalfOfThePermitsAndEachTakesAMinimum \
  HandshakeLimiter.java 'Math.max(bytes, MIN_PERMITS_PER_HANDSHAKE)' 'bytes'
mutant 'released permits stay in use' HandshakeLimiterTests#releasedPermitsResumeOnlyTheHandshakesThatStillWait \
  HandshakeLimiter.java 'this.usedPermits -= permits;' ''
mutant 'a released handshake keeps waiting' HandshakeLimiterTests#releasedPermitsResumeOnlyTheHandshakesThatStillWait \
  HandshakeLimiter.java 'void release(Handshake handshake) {' 'void release(Handshake handshake) { if (permitsOf(handshake) == 0) return;'
mutant 'released permits resume no handshake' HandshakeLimiterTests#releasedPermitsResumeOnlyTheHandshakesThatStillWait \
  HandshakeLimiter.java 'this.runtime.execute(this::resumeWaitingHandshakes);' ''
mutant 'stalled handshakes keep their permits' UnauthenticatedHandshakeTests#handshakesThatFallSilentAreClosedWhenOthersNeedTheirPermits \
  HandshakeLimiter.java 'forEach(Handshake::closeAsStalled)' 'size()'
mutant 'a closed handshake keeps its permits' UnauthenticatedHandshakeTests#aHandshakeThatIsPaddedWithAlertsIsClosedAtItsByteLimit \
  TlsHandshakeHandler.java 'this.state = State.REMOVED;' ''
mutant 'small records count only by their length' UnauthenticatedHandshakeTests#aClientThatRepeatsItsHelloIsClosedAtTheOutputLimit \
  TlsHandshakeHandler.java 'RECORD_OVERHEAD_BYTES = 400' 'RECORD_OVERHEAD_BYTES = 0'
mutant 'an unsent record keeps its large buffer' UnauthenticatedHandshakeTests#anUnsentRecordIsChargedUntilItIsSentOrItsConnectionEnds \
  TlsHandshakeHandler.java 'Unpooled.copiedBuffer((ByteBuf) message)' '((ByteBuf) message).retain()'
mutant 'a retry marker that spans two reads is missed' UnauthenticatedHandshakeTests#aRepeatedRetryRequestIsNoticedIfItsMarkerSpansTwoReads \
  TlsHandshakeHandler.java 'countRetryRequests(chunk);' 'this.recentInput = 0; countRetryRequests(chunk);'
mutant 'waiting handshake input has no budget' UnauthenticatedHandshakeTests#waitingInputBeyondItsBudgetIsRefused \
  TlsHandshakeHandler.java 'if (reserveOrDropConnection(input.capacity()))' 'if (this.budget.tryReserve(0))'
mutant 'passed handshake input keeps its bytes' UnauthenticatedHandshakeTests#anAuthenticatedConnectionHoldsNoPermitAndNoBuffer \
  TlsHandshakeHandler.java 'this.budget.release(input.capacity());' ''
mutant 'a closed handshake keeps its waiting input' UnauthenticatedHandshakeTests#aHandshakeThatIsPaddedWithAlertsIsClosedAtItsByteLimit \
  TlsHandshakeHandler.java 'if (this.state != State.HANDSHAKING || !this.pendingInput.isReadable())' 'if (this.state == State.AUTHENTICATED || !this.pendingInput.isReadable())'
mutant 'a socket is read while its input waits' UnauthenticatedHandshakeTests#aConnectionIsNotReadWhileItsHandshakeTaskWaits \
  TlsHandshakeHandler.java 'setAutoRead(!this.pendingInput.isReadable())' 'setAutoRead(true)'
mutant 'a decoder can request a read while input waits' UnauthenticatedHandshakeTests#aConnectionIsNotReadWhileItsHandshakeTaskWaits \
  TlsHandshakeHandler.java 'if (!this.pendingInput.isReadable()) {' 'if (true) {'
mutant 'an engine gets input during its task' UnauthenticatedHandshakeTests#aConnectionIsNotReadWhileItsHandshakeTaskWaits \
  TlsHandshakeHandler.java 'State.HANDSHAKING && this.runningTasks == 0' 'State.HANDSHAKING'
mutant 'the input of a handshake is not limited' UnauthenticatedHandshakeTests#theByteLimitAlsoAppliesToAServer \
  TlsHandshakeHandler.java 'permitsOf(this) + bytes > MAX_HANDSHAKE_BYTES' 'permitsOf(this) < 0'
mutant 'the output of an inbound handshake is not limited' UnauthenticatedHandshakeTests#aClientThatRepeatsItsHelloIsClosedAtTheOutputLimit \
  TlsHandshakeHandler.java 'if (this.writtenBytes >' 'if (!this.inbound && this.writtenBytes >'
mutant 'the output of an outbound handshake is not limited' UnauthenticatedHandshakeTests#aSeedThatRepeatsItsRetryRequestIsClosed \
  TlsHandshakeHandler.java 'if (this.writtenBytes >' 'if (this.inbound && this.writtenBytes >'
mutant 'a seed can repeat its retry request within a record' UnauthenticatedHandshakeTests#aSeedThatRepeatsItsRetryRequestIsClosed \
  TlsHandshakeHandler.java 'this.retryRequests > 1' 'false'
mutant 'unsent records have no budget' UnauthenticatedHandshakeTests#unsentRecordsBeyondTheirBudgetAreRefused \
  TlsHandshakeHandler.java 'else if (reserveOrDropConnection(bytes))' 'else if (false)'
mutant 'a sent record keeps its bytes' UnauthenticatedHandshakeTests#anUnsentRecordIsChargedUntilItIsSentOrItsConnectionEnds \
  TlsHandshakeHandler.java 'this.budget.release(bytes)' 'this.budget.release(written.isSuccess() ? 0 : bytes)'
mutant 'a failed record keeps its bytes' UnauthenticatedHandshakeTests#anUnsentRecordIsChargedUntilItIsSentOrItsConnectionEnds \
  TlsHandshakeHandler.java 'this.budget.release(bytes)' 'this.budget.release(written.isSuccess() ? bytes : 0)'
mutant 'a begun handshake does not ask for permits' UnauthenticatedHandshakeTests#recordsThatExpandWaitOutsideTheEngines \
  TlsHandshakeHandler.java 'if (!this.limiter.tryAcquire(' 'if (this.limiter.permitsOf(this) == 0 && !this.limiter.tryAcquire('
mutant 'a successful handshake keeps its permits' UnauthenticatedHandshakeTests#anAuthenticatedConnectionHoldsNoPermitAndNoBuffer \
  TlsHandshakeHandler.java 'this.state == State.AUTHENTICATED || (this.state' '(this.state'
mutant 'an abandoned handshake keeps its permits after its task' UnauthenticatedHandshakeTests#anAbandonedHandshakeKeepsItsPermitsUntilItsTaskHasRun \
  TlsHandshakeHandler.java 'this.runningTasks--;' 'this.runningTasks--; if (this.state == State.REMOVED) return;'
mutant 'a reset releases the permits of a queued task' UnauthenticatedHandshakeTests#anAbandonedHandshakeKeepsItsPermitsUntilItsTaskHasRun \
  TlsHandshakeHandler.java 'State.REMOVED && this.runningTasks == 0' 'State.REMOVED'
mutant 'a canceled handshake authenticates' UnauthenticatedHandshakeTests#aClientThatCancelsAfterTheServerHelloIsClosedAndNotReportedAsUntrusted \
  TlsHandshakeHandler.java '&& hasVerifiedPeerCertificate()' ''
mutant 'a canceled resumption authenticates' UnauthenticatedHandshakeTests#aClientThatCancelsAResumptionIsNotAuthenticated \
  TlsHandshakeHandler.java '!this.engine.isInboundDone() &&' ''
mutant 'an expired certificate keeps its connection' TlsAdmissionTests#anExpiredCertificateStopsWorkingOnOpenAndResumedConnections \
  TrustMonitor.java 'this.engines.clock().millis() > this.peerExpiryMillis' 'false'
mutant 'a removed CA keeps its connections' TlsAdmissionTests#aCertificateStopsWorkingWhenItsAuthorityIsRemoved \
  TrustMonitor.java 'this.trustStoreGeneration == this.engines.generation()' 'true'
mutant 'a reload looks like an exit' TlsAdmissionTests#aReloadClosesAnIdleConnectionWithoutTheResetThatSignalsAnExit \
  TrustMonitor.java 'Connector.setLinger(connection, -1);' 'connection.pipeline().firstContext().close();'
