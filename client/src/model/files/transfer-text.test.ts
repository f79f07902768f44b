import { expect, it } from "vitest";
import { describeTransfer } from "./transfer-text.ts";
import { plainName } from "./file-label.ts";

it("strips control and bidirectional characters from a file name", () => {
  expect(plainName("photo\u202egpj.exe")).toBe("photogpj.exe");
  expect(plainName("a\nb\u2066.txt")).toBe("ab.txt");
  expect(plainName("\u202e")).toBe("File");
  expect(plainName("שלום.pdf")).toBe("שלום.pdf");
});

it("describes a file transfer's progress", () => {
  const transfer = { way: "in", bytes: 999_999, size: 4_000_000, stands: undefined } as const;
  expect(describeTransfer(transfer)).toBe("Downloading, 24 % of 4.0 MB");
  expect(describeTransfer({ ...transfer, way: "out", size: 0 })).toBe("Sending, 0 % of 0 bytes");
});
