Feature: Features
  Scenario: passes
    Given a step that passes

  Scenario Outline: is odd
    Given the odd number <number>

    Examples:
      | number |
      | 1      |
      | 2      |

  Scenario: is aborted
    Given a step that aborts
