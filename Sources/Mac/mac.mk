# What the Makefile does on macOS: it hands its goals, and the variables of its command line, to make.sh.
# This file must work with the GNU Make 3.81 that macOS has.
given := $(foreach name,$(.VARIABLES),$(if $(findstring command line,$(origin $(name))),$(name)))
goals := $(filter-out help,$(MAKECMDGOALS))
.PHONY: help in-vm $(goals)

help:
	@$(MAKE) --no-print-directory help host_system=Linux
	@printf '\n  On this Mac they run in a Linux VM, and `make install` links drillctl into PREFIX/bin: docs/reference/mac.md\n'

$(goals): in-vm
	@:

in-vm:
	@Sources/Mac/make.sh '$(strip $(given))' $(goals)
