#!/bin/sh
exec wget -q -O /dev/null "$1"
