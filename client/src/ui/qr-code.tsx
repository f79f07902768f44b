/** Draws a QR code as one SVG path, without images or HTML strings. */
import { useMemo } from "react";
import encodeQR from "qr";

/** The quiet zone in modules, which scanners need to find the code. */
const quiet = 3;

/** From this length on, a smaller code scans better than one with more error correction. */
const longText = 400;

export function QrCode({ text, label }: { readonly text: string; readonly label: string }) {
  const { size, path } = useMemo(() => drawing(text), [text]);
  return (
    <svg className="qr" viewBox={`0 0 ${size} ${size}`} role="img" aria-label={label}>
      <path d={path} fill="#000" shapeRendering="crispEdges" />
    </svg>
  );
}

function drawing(text: string): { readonly size: number; readonly path: string } {
  const rows = encodeQR(text, "raw", {
    ecc: text.length < longText ? "medium" : "low",
    border: quiet,
  });
  let path = "";
  rows.forEach((row, y) => {
    for (let x = 0; x < row.length; x++) {
      if (row[x] !== true) continue;
      const start = x;
      while (row[x + 1] === true) x++;
      path += `M${start} ${y}h${x - start + 1}v1H${start}z`;
    }
  });
  return { size: rows.length, path };
}
