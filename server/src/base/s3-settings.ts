/** The settings for blobs in S3-compatible storage. */
import { InvalidSetting } from "./setting-values.ts";

export interface S3Config {
  readonly bucket: string;
  /** Empty, or ends with a slash. */
  readonly prefix: string;
  readonly endpoint: string;
  readonly region: string;
  readonly isPathStyle: boolean;
  readonly credentials: { readonly accessKeyId: string; readonly secretAccessKey: string };
}

const matching =
  (pattern: RegExp, otherwise: string) =>
  (text: string): string | InvalidSetting =>
    pattern.test(text) ? text : new InvalidSetting(otherwise);

function parseEndpoint(text: string): string | InvalidSetting {
  const url = URL.parse(text);
  return url !== null && /^https?:$/.test(url.protocol) && url.href === url.origin + url.pathname
    ? url.href
    : new InvalidSetting("is not a plain http:// or https:// address");
}

const parseKey = matching(/^[!-~]+$/, "contains spaces or characters outside ASCII");

export const s3Settings = {
  s3Bucket: {
    name: "SKEIN_S3_BUCKET",
    standard: "none",
    what: "S3 bucket for files and snapshots. Needs the endpoint and both keys.",
    example: "skein-files",
    unset: "",
    parse: matching(/^\w[\w.-]{2,}$/, "is not a bucket name (no s3://, no path)"),
  },
  s3Endpoint: {
    name: "SKEIN_S3_ENDPOINT",
    standard: "none",
    what: "Address of the S3 service, without the bucket.",
    example: "https://s3.example",
    unset: "",
    parse: parseEndpoint,
  },
  s3KeyId: {
    name: "SKEIN_S3_ACCESS_KEY_ID",
    standard: "none",
    what: "Access key for the bucket.",
    example: "skein-relay",
    unset: "",
    secret: true,
    parse: parseKey,
  },
  s3Secret: {
    name: "SKEIN_S3_SECRET_ACCESS_KEY",
    standard: "none",
    what: "Secret of that key.",
    example: "the-secret-from-your-provider",
    unset: "",
    secret: true,
    parse: parseKey,
  },
  s3Region: {
    name: "SKEIN_S3_REGION",
    standard: "us-east-1",
    what: "Region of the bucket.",
    example: "eu-central-1",
    unset: "us-east-1",
    parse: matching(/^[a-z\d-]+$/i, "is not a region name"),
  },
  s3Prefix: {
    name: "SKEIN_S3_PREFIX",
    standard: "none",
    what: "Folder within the bucket. Each database needs its own.",
    example: "production",
    unset: "",
    parse: matching(/^\/?\w[\w.-]*(\/\w[\w.-]*)*\/?$/, "is not a path of letters, digits and ._-"),
  },
  s3Style: {
    name: "SKEIN_S3_URL_STYLE",
    standard: "path",
    what: "Where requests name the bucket: path or host.",
    example: "host",
    unset: "path",
    parse: matching(/^(path|host)$/, "is neither path nor host"),
  },
} as const;

type S3Setting = (typeof s3Settings)[keyof typeof s3Settings];

/** Credentials come from these settings only, never from AWS variables, files or instance roles. */
export function readS3(
  read: (setting: S3Setting) => string,
  problems: string[],
): S3Config | undefined {
  const { s3Bucket, s3Endpoint, s3KeyId, s3Secret, s3Region, s3Prefix, s3Style } = s3Settings;
  const before = problems.length;
  const required = [s3Bucket, s3Endpoint, s3KeyId, s3Secret];
  const values = required.map((setting) => read(setting));
  const [bucket = "", endpoint = "", accessKeyId = "", secretAccessKey = ""] = values;
  const folder = read(s3Prefix).replace(/^\/|\/$/g, "");
  const [region, isPathStyle] = [read(s3Region), read(s3Style) === "path"];
  const missing = required.filter((_, index) => values[index] === "").map(({ name }) => name);
  if (missing.length === required.length || problems.length > before) return undefined;
  if (missing.length > 0) {
    problems.push(`S3 storage also needs ${missing.join(", ")}`);
    return undefined;
  }
  const credentials = { accessKeyId, secretAccessKey };
  return { bucket, prefix: folder && `${folder}/`, endpoint, region, isPathStyle, credentials };
}
