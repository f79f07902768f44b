/** Runs before each test file in Firefox. */
import { inputAsPeopleDo } from "./firefox-input.ts";

inputAsPeopleDo();
