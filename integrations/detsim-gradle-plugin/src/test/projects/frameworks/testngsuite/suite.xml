<suite name="all"><test name="old"><classes><class name="OldTest"/></classes></test></suite>
