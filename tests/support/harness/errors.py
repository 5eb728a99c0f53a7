"""The error that the harness raises."""


class ProgramError(AssertionError):
    """A program did not do what the test needs in order to continue."""
