import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.LinkedBlockingQueue;
import org.fisco.bcos.sdk.BcosSDK;
import org.fisco.bcos.sdk.client.Client;
import org.fisco.bcos.sdk.config.ConfigOption;
import org.fisco.bcos.sdk.config.model.ConfigProperty;
import org.fisco.bcos.sdk.model.TransactionReceipt;
import org.fisco.bcos.sdk.model.callback.TransactionCallback;

/**
 * Sends signed transactions through java-sdk without waiting. Arguments: SDK folder, group, Channel addresses. Reads
 * lines "HASH TRANSACTION". Writes "ready", then a line "HASH" for each receipt and "HASH REASON" for each refusal.
 */
public class JavaSdkLoad {
  private static final int RECEIPT_MS = 120_000;
  private static final LinkedBlockingQueue<String> lines = new LinkedBlockingQueue<>();

  public static void main(String[] args) throws Exception {
    ConfigProperty config = new ConfigProperty();
    config.cryptoMaterial = new HashMap<>(Map.of("certPath", args[0]));
    config.network = new HashMap<>(Map.of("peers", List.of(args).subList(2, args.length)));
    Client client = new BcosSDK(new ConfigOption(config)).getClient(Integer.parseInt(args[1]));
    new Thread(JavaSdkLoad::writeLines).start();
    lines.add("ready");
    BufferedReader input = new BufferedReader(new InputStreamReader(System.in));
    for (String line = input.readLine(); line != null; line = input.readLine()) {
      int blank = line.indexOf(' ');
      client.sendRawTransactionAndGetReceiptAsync(line.substring(blank + 1), callbackOf(line.substring(0, blank)));
    }
    System.exit(0);
  }

  private static TransactionCallback callbackOf(String hash) {
    TransactionCallback callback = new TransactionCallback() {
      @Override
      public void onResponse(TransactionReceipt receipt) {
        boolean isMined = hash.equals(receipt.getTransactionHash());
        String reason = isMined ? "" : " " + receipt.getStatusMsg() + ": " + receipt.getMessage();
        lines.add(hash + reason.replace('\n', ' '));
      }
    };
    callback.setTimeout(RECEIPT_MS);
    return callback;
  }

  /** The receipts of a block share a few writes. */
  private static void writeLines() {
    try {
      while (true) {
        List<String> some = new ArrayList<>(List.of(lines.take()));
        Thread.sleep(2);
        lines.drainTo(some);
        System.out.print(String.join("\n", some) + "\n");
      }
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
  }
}
