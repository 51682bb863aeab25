package shop;

import jakarta.inject.Inject;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import org.eclipse.microprofile.config.inject.ConfigProperty;

@Path("/orders")
public class Orders {
    @Inject
    Stock stock;

    @ConfigProperty(name = "shop.apology", defaultValue = "sold out")
    String apology;

    @POST
    public String order() {
        return stock.take() ? "sold" : apology;
    }
}
