/**
 * The stage of Mammoth that reads a Word file into a tree. Its entry point offers only HTML, and unpacks an archive
 * without limits.
 */
declare module "mammoth/lib/docx/docx-reader.js" {
  export interface Run {
    readonly type: "run";
    readonly children: readonly Part[];
    readonly styleId: string | null;
    readonly styleName: string | null;
    readonly isBold: boolean;
    readonly isItalic: boolean;
    readonly isUnderline: boolean;
    readonly isStrikethrough: boolean;
    readonly verticalAlignment: string;
    readonly highlight: string | null;
  }

  export interface Paragraph {
    readonly type: "paragraph";
    readonly children: readonly Part[];
    readonly styleName: string | null;
  }

  export interface NoteReference {
    readonly type: "noteReference";
  }

  type Parent<Type, Fields = unknown> = Fields & {
    readonly type: Type;
    readonly children: readonly Part[];
  };

  export type Table = Parent<"table">;
  export type Hyperlink = Parent<"hyperlink", { readonly href?: string; readonly anchor?: string }>;

  export type Part =
    | Run
    | Paragraph
    | NoteReference
    | Table
    | Hyperlink
    | Parent<"tableRow", { readonly isHeader: boolean }>
    | Parent<"tableCell", { readonly colSpan: number; readonly rowSpan: number }>
    | { readonly type: "text"; readonly value: string }
    | { readonly type: "tab" | "commentReference" }
    | { readonly type: "break"; readonly breakType: string }
    | { readonly type: "checkbox"; readonly checked: boolean }
    | { readonly type: "bookmarkStart"; readonly name: string }
    | {
        readonly type: "image";
        readonly altText?: string;
        /** Returns what `Archive.read` returns for the picture. */
        readAsArrayBuffer(): string;
      };

  export interface Document {
    readonly children: readonly Part[];
    readonly comments: readonly unknown[];
    readonly notes: {
      resolve(reference: NoteReference): { readonly body: readonly Part[] } | null;
    };
  }

  interface Archive {
    exists(name: string): boolean;
    /** XML is read with an encoding, and a picture without one. */
    read(name: string, encoding?: string): Promise<string> | string;
  }

  export function read(archive: Archive): Promise<{
    readonly value: Document;
    readonly messages: readonly { readonly message: string }[];
  }>;
}
