package io.membership.agent.internal;

import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

import io.membership.cluster.keys.KeyManager;
import io.membership.cluster.keys.KeyResult;
import io.membership.internal.spi.Futures;
import io.membership.internal.spi.msgpack.StructReader;
import org.jspecify.annotations.Nullable;

/**
 * Commands for the keys of the cluster. The reply carries the answers of the members even
 * if some of them failed.
 */
final class KeyCommands {

	private final RpcContext context;

	KeyCommands(RpcContext context) {
		this.context = context;
	}

	CompletionStage<RpcReply> install(StructReader body) throws IOException {
		String key = body.text("Key");
		return runKeyOperation((keys) -> keys.install(key), false);
	}

	CompletionStage<RpcReply> use(StructReader body) throws IOException {
		String key = body.text("Key");
		return runKeyOperation((keys) -> keys.use(key), false);
	}

	CompletionStage<RpcReply> remove(StructReader body) throws IOException {
		String key = body.text("Key");
		return runKeyOperation((keys) -> keys.remove(key), false);
	}

	CompletionStage<RpcReply> list() {
		return runKeyOperation(KeyManager::list, true);
	}

	private CompletionStage<RpcReply> runKeyOperation(Function<KeyManager, CompletableFuture<KeyResult>> work,
			boolean list) {
		CompletableFuture<KeyResult> asked = Futures.callCatching(() -> work.apply(this.context.target().keys()));
		return asked.handle((result, failure) -> {
			if (failure != null) {
				return RpcReply.of(RpcReply.errorMessageOf(failure),
						encodeReplyBody(list ? Map.of() : null, Map.of(), 0, 0, 0));
			}
			String error = result.error();
			Map<String, Integer> keys = list ? new TreeMap<>(result.keys()) : null;
			return RpcReply.of((error != null) ? error : "",
					encodeReplyBody(keys, result.messages(), result.errors(), result.members(), result.answers()));
		});
	}

	private static IpcWriter encodeReplyBody(@Nullable Map<String, Integer> keys, Map<String, String> messages,
			int errors, int members, int answers) {
		IpcWriter body = new IpcWriter().map(5).key("Keys").countMap(keys).key("Messages").textMap(messages);
		return body.key("NumErr").signed(errors).key("NumNodes").signed(members).key("NumResp").signed(answers);
	}

}
