// One process, one test after the other: they share their accounts.
import "./sdk.ts";
import "./overrides.ts";
import "./requests.ts";
import "./rounding.ts";
import "./transport.ts";
import "./overtaking.ts";
import "./deadlines.ts";
import "./streams.ts";
import "./addresses.ts";
import "./commands.ts";
import "./asyncapi.ts";
