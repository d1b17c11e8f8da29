// Nearly every user of this module also needs the basics, such as `DrillError`.
@_exported public import Basics
