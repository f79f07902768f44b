/** Only main.ts uses it. */
import { defineConfig } from "vitest/config";

export default defineConfig({ test: { include: ["record-*.ts"] } });
