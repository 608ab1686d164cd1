export const variableName = {
  pattern: /^[A-Za-z_][\w.-]*$/,
  reason: "must be the name of an environment variable: letters, digits, _ . and -, with a letter or _ first",
};
