import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.openapitools.client.ApiClient;
import org.openapitools.client.ApiException;
import org.openapitools.client.api.ServiceApi;
import org.openapitools.client.model.*;

/**
 * Finances an invoice through the services of three members. In real life, each member runs its own part.
 * The only argument is the file of the invoice. A second run changes nothing, because it uses the same keys.
 */
public class FinanceInvoice {
  static final String GROUP = "trade";
  static final String PRICE = "47318642.57";
  /** Seconds that the service waits for an outcome. The client gives up on an answer after 10. */
  static final int WAIT = 5;

  public static void main(String[] args) throws Exception {
    ServiceApi bank = connect("BANK"), buyer = connect("BUYER"), supplier = connect("SUPPLIER");
    Path invoice = Path.of(args[0]);
    String name = invoice.getFileName().toString();

    finish(() -> bank.createAsset(GROUP, "cny", new AssetRequest().name("cny").decimals(2), WAIT, true));
    finish(() -> bank.issue(GROUP, "funds", new NewIssue().asset("cny").amount("50000000"), WAIT, true));

    String document = finish(() ->
        supplier.sendDocument(GROUP, name, "buyer,bank", "send-17", WAIT, true, null, null, invoice.toFile())).getDocument();
    int receivable = finish(() ->
        supplier.createReceivable(GROUP, "claim-17", new ReceivableRequest().document(document).debtor("buyer"), WAIT, true)).getReceivable();

    finish(() -> buyer.confirmReceivable(GROUP, "confirm-17", new NewConfirmation().receivable(receivable), WAIT, true));

    OfferRequest offer = new OfferRequest().receivable(receivable).amount(PRICE).asset("cny");
    finish(() -> bank.makeOffer(GROUP, "offer-17", offer, WAIT, true));

    NewAcceptance sale = new NewAcceptance().receivable(receivable).amount(PRICE).asset("cny");
    finish(() -> supplier.acceptOffer(GROUP, "sell-17", sale, WAIT, true));

    Receivable sold = supplier.getReceivable(GROUP, receivable);
    Balance balance = supplier.listBalances(GROUP, "cny").getItems().get(0);
    System.out.printf("%s owns the claim of %s, and the supplier has %s cny.%n",
        sold.getOwner().getName(), sold.getDocumentName(), balance.getAmount());
  }

  static ServiceApi connect(String member) {
    ApiClient client = new ApiClient().setBasePath(System.getenv(member + "_URL") + "/api/v1");
    client.setBearerToken(System.getenv(member + "_TOKEN"));
    return new ServiceApi(client);
  }

  /** Repeats a write with its key until it has succeeded. Throws if the service refuses it. */
  static Result finish(Callable<Operation> write) throws Exception {
    for (int attempt = 1; ; attempt++) {
      try {
        Operation operation = write.call();
        if (operation.getState() == Operation.StateEnum.SUCCEEDED) return operation.getResult();
      } catch (ApiException error) {
        // 0 is a lost connection. With 404, this member's node may not have the last step of another member yet.
        int status = error.getCode();
        boolean isEarly = status == 404 || status == 422 && error.getResponseBody().contains("SERVICE_NOT_READY");
        if (!(status == 0 || status == 429 || status == 503 || isEarly && attempt < 60)) throw error;
      }
      Thread.sleep(1000);
    }
  }
}
