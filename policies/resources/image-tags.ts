const channels = "latest|stable|release|lts|current|mainline|main|master|edge|nightly|beta";
const systems = String.raw`alpine[\d.]*|slim|debian|ubuntu|buster|bullseye|bookworm|trixie|focal|jammy|noble`;
const variants = "apache|fpm|cli|management|rootless";
const word = `(${channels}|${systems}|${variants})`;
const floating = new RegExp(`^[^@]*:${word}(-${word})*$`);

/** Whether an image's tag names only a channel or a variant, such as `stable-alpine`. These move to each new version. */
export const hasFloatingTag = (image: string): boolean => floating.test(image);
