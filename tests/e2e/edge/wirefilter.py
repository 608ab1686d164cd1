"""Evaluates expressions with wirefilter's C interface. Argument: the library. Input and output: JSON, see wirefilter.ts."""

import json
import sys
from ctypes import CDLL, Structure, c_bool, c_char_p, c_int32, c_size_t, c_uint8, c_uint32, c_void_p, string_at


class Text(Structure):
    _fields_ = [("data", c_char_p), ("length", c_size_t)]


class Type(Structure):
    _fields_ = [("tag", c_uint8), ("element", c_void_p)]


class Result(Structure):
    """After a failure, pointer and length are those of the message."""

    _fields_ = [("ok", c_bool), ("matches", c_bool), ("pointer", c_void_p), ("length", c_size_t)]


library = CDLL(sys.argv[1])
lent = []  # The library doesn't copy what it gets.


def text(value):
    lent.append(value.encode())
    return Text(lent[-1], len(lent[-1]))


def call(name, returns, *arguments):
    function = getattr(library, "wirefilter_" + name)
    function.restype = returns
    result = function(*arguments)
    if result is False:
        sys.exit(name + " failed")
    if returns is Result and not result.ok:
        sys.exit(string_at(result.pointer, result.length).decode())
    return c_void_p(result) if returns is c_void_p else result


def type_of(value):
    if isinstance(value, list):
        return call("create_array_type", Type, type_of(""))
    return Type(1 if isinstance(value, str) else 2)


def context_of(fields):
    context = call("create_execution_context", c_void_p, scheme)
    for name, value in fields.items():
        if isinstance(value, list):
            kind, given = "array", call("create_array", c_void_p, type_of(""))
            for index, each in enumerate(value):
                call("add_bytes_value_to_array", c_bool, given, c_uint32(index), text(each))
        else:
            kind, given = ("bytes", text(value)) if isinstance(value, str) else ("int", c_int32(value))
        call(f"add_{kind}_value_to_execution_context", c_bool, context, text(name), given)
    return context


def compiled(expression):
    tree = call("parse_filter", Result, scheme, text(expression))
    return c_void_p(call("compile_filter", Result, c_void_p(tree.pointer)).pointer)


asked = json.load(sys.stdin)
scheme = call("create_scheme", c_void_p)
library.add_standard_functions(scheme)
for field, sample in asked["fields"].items():
    call("add_type_field_to_scheme", c_bool, scheme, text(field), type_of(sample))
request = context_of(asked["fields"])
json.dump([call("match", Result, compiled(each), request).matches for each in asked["expressions"]], sys.stdout)
