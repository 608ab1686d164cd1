config:
  omega:inherits: whole-parent
