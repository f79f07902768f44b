/** Before each file of tests that runs in Firefox. */
import { inputAsPeopleDo } from "./firefox-input.ts";

inputAsPeopleDo();
