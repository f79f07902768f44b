/** Generates a small PDF, for tests of the reader. */

export interface PdfPlan {
  /** The text of each page. */
  readonly pages: readonly string[];
  /** Where the text of the first page links to. */
  readonly link?: string;
  /** JavaScript to run when the file opens. */
  readonly script?: string;
  /** Declares a password that no text matches. */
  readonly isEncrypted?: boolean;
}

const literal = (text: string) => `(${text.replaceAll(/[()\\]/g, "\\$&")})`;

export function smallPdf({ pages, link, script, isEncrypted }: PdfPlan): Buffer {
  const action = script ? `/OpenAction<</S/JavaScript/JS${literal(script)}>>` : "";
  const links = link
    ? `/Annots[<</Subtype/Link/Rect[72 690 400 730]/Border[0 0 0]/A<</S/URI/URI${literal(link)}>>>>]`
    : "";
  const kids = pages.map((_, at) => `${3 + at * 2} 0 R`).join(" ");
  const font = "/Resources<</Font<</F<</Type/Font/Subtype/Type1/BaseFont/Helvetica>>>>>>";
  const objects = [
    `<</Type/Catalog/Pages 2 0 R${action}>>`,
    `<</Type/Pages/Count ${pages.length}/Kids[${kids}]/MediaBox[0 0 612 792]${font}>>`,
    ...pages.flatMap((text, at) => {
      const drawing = `BT /F 24 Tf 72 700 Td ${literal(text)} Tj ET`;
      return [
        `<</Type/Page/Parent 2 0 R/Contents ${4 + at * 2} 0 R${at === 0 ? links : ""}>>`,
        `<</Length ${drawing.length}>>\nstream\n${drawing}\nendstream`,
      ];
    }),
  ];
  let body = "%PDF-1.7\n";
  let table = `xref\n0 ${objects.length + 1}\n0000000000 65535 f \n`;
  for (const [at, object] of objects.entries()) {
    table += `${String(body.length).padStart(10, "0")} 00000 n \n`;
    body += `${at + 1} 0 obj\n${object}\nendobj\n`;
  }
  const key = `<${"ab".repeat(32)}>`;
  const lock = isEncrypted
    ? `/ID[${key}${key}]/Encrypt<</Filter/Standard/V 1/R 2/P -4/O${key}/U${key}>>`
    : "";
  const trailer = `trailer\n<</Size ${objects.length + 1}/Root 1 0 R${lock}>>`;
  return Buffer.from(`${body}${table}${trailer}\nstartxref\n${body.length}\n%%EOF\n`);
}
