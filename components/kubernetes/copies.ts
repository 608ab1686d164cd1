/** Annotation of an immutable copy of a ConfigMap or Secret, with the name of its original. */
export const copyAnnotation = "omega-platform/copy-of";
