// Lets `cargo xtask` refuse an invalid base URL before it compiles anything.

import { baseUrlOrExit } from "../build/base-url.ts";

baseUrlOrExit();
